package network.wcn.adapter.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Makes a vote durable before it is sent. Otherwise a voter could vote again in the same term after
 * a power cut. If the sync fails, the candidate gets an error instead of the vote.
 */
record VoteSync(RatisDirectories directories) implements ServerInterceptor {
  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return next.startCall(
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A message) {
            if (message instanceof RequestVoteReplyProto vote
                && vote.getServerReply().getSuccess()) {
              sync();
            }
            super.sendMessage(message);
          }
        },
        headers);
  }

  private void sync() {
    try {
      directories.syncLog();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
