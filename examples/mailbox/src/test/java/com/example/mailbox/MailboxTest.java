package com.example.mailbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.WcnClient;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the mailbox without a network, and without waiting. */
class MailboxTest {
  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final SecretKey key = SecretKey.random();
  private final Mailbox mailbox = new Mailbox(client.privateNamespace(key));

  @AfterEach
  void closeClient() {
    client.close();
  }

  private List<String> waiting() {
    return mailbox.fetch("topic", 10).stream().map(Mailbox.Message::text).toList();
  }

  @Test
  void theOldestMessageComesFirstAndStaysUntilAcknowledged() {
    mailbox.send("topic", "first", Duration.ofHours(1));
    mailbox.send("topic", "second", Duration.ofHours(1));
    assertEquals(List.of("first", "second"), waiting());

    mailbox.acknowledge("topic", mailbox.fetch("topic", 1));

    assertEquals(List.of("second"), waiting());
  }

  @Test
  void eachMessageExpiresByItself() {
    mailbox.send("topic", "brief", Duration.ofMinutes(5));
    mailbox.send("topic", "lasting", Duration.ofDays(7));

    network.advance(Duration.ofDays(1));

    assertEquals(List.of("lasting"), waiting());
  }

  @Test
  void aMessageThatWasTamperedWithHoldsUpNoOther() {
    String first = mailbox.send("topic", "first", Duration.ofHours(1));
    mailbox.send("topic", "second", Duration.ofHours(1));

    client.namespace(key).hset("topic", first, "forged", Duration.ofHours(1));

    assertEquals(List.of("second"), waiting());
  }
}
