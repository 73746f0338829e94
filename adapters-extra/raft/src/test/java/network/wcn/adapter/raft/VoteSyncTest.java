package network.wcn.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteSyncTest {
  private final List<RequestVoteReplyProto> sent = new ArrayList<>();

  @TempDir private Path group;

  private void reply(boolean isGranted) {
    RequestVoteReplyProto reply =
        RequestVoteReplyProto.newBuilder()
            .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(isGranted))
            .build();
    var _ =
        new VoteSync(new RatisDirectories(group))
            .interceptCall(
                new RecordingCall(),
                new Metadata(),
                (call, _) -> {
                  call.sendMessage(reply);
                  return new ServerCall.Listener<>() {};
                });
  }

  @Test
  void aVoteIsSentOnlyIfItsDirectoryCanBeSynced() throws IOException {
    assertThrows(UncheckedIOException.class, () -> reply(true));
    assertEquals(List.of(), sent);

    Files.createDirectory(group.resolve(StoredLog.LOG_DIRECTORY));
    reply(true);

    assertEquals(1, sent.size());
  }

  @Test
  void aRefusalNeedsNoSync() {
    reply(false);

    assertEquals(1, sent.size());
  }

  private final class RecordingCall extends ServerCall<Object, RequestVoteReplyProto> {
    @Override
    public void sendMessage(RequestVoteReplyProto message) {
      sent.add(message);
    }

    @Override
    public void request(int count) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void close(Status status, Metadata trailers) {}

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public MethodDescriptor<Object, RequestVoteReplyProto> getMethodDescriptor() {
      throw new UnsupportedOperationException();
    }
  }
}
