package network.wcn.wire.storage;

import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes the operations of a batch after the first, and their answers, as a trailer. The first
 * operation is the message itself, so a node that does not support batches runs only that one.
 */
final class BatchCodec {
  private BatchCodec() {}

  static void writeOthers(PostcardWriter out, Operation.Batch batch) {
    out.u32(batch.firstCount());
    out.bool(batch.stopsIfFound());
    out.list(
        batch.parts().subList(1, batch.parts().size()),
        (to, part) -> {
          to.variant(StorageCodec.method(part).id());
          to.nested(own -> {
            RequestCodec.write(own, part);
            ExpirationDetails.write(own, part);
          });
        });
  }

  static Operation read(PostcardReader in, Operation first) {
    int firstCount = in.u32();
    boolean stopsIfFound = in.bool();
    List<Operation> parts = new ArrayList<>(List.of(first));
    for (int left = in.variant(Operation.Batch.MAX_PARTS); left > 0; left--) {
      RpcMethod method = StorageMethod.OPERATIONS.get(in.variant(StorageMethod.OPERATIONS.size()));
      PostcardReader own = in.nestedReader();
      parts.add(ExpirationDetails.read(own, RequestCodec.read(method, own)));
    }
    return new Operation.Batch(parts, firstCount, stopsIfFound);
  }

  static void writeOtherAnswers(PostcardWriter out, List<Answer> answers) {
    out.list(
        answers.subList(1, answers.size()),
        (to, answer) -> to.nested(own -> StorageCodec.writeDetailed(own, answer)));
  }

  static List<Answer> readAnswers(PostcardReader in, Operation.Batch batch, Answer first) {
    List<Answer> answers = new ArrayList<>(List.of(first));
    for (Operation part : batch.parts().subList(1, 1 + in.variant(batch.parts().size()))) {
      answers.add(StorageCodec.readDetailed(StorageCodec.method(part), in.nestedReader()));
    }
    return answers;
  }
}
