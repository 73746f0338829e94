package com.example.mailbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import network.wcn.client.Records;
import network.wcn.embedded.WcnExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the mailbox against a real server. */
@ExtendWith(WcnExtension.class)
class MailboxServerTest {
  @Test
  void aMessageWaitsUntilItIsAcknowledged(Records records) {
    Mailbox mailbox = new Mailbox(records);
    mailbox.send("topic", "hello", Duration.ofHours(1));

    List<Mailbox.Message> waiting = mailbox.fetch("topic", 10);
    mailbox.acknowledge("topic", waiting);

    assertEquals("hello", waiting.getFirst().text());
    assertEquals(List.of(), mailbox.fetch("topic", 10));
  }
}
