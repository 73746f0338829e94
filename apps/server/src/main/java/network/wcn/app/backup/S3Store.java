package network.wcn.app.backup;

import java.io.IOException;
import java.util.List;

/** Keeps backups in a bucket of S3, or of a compatible server, without a local copy. */
record S3Store(S3Settings settings, S3Calls calls) implements BackupStore {
  @Override
  public void write(String name, Content content) throws IOException {
    S3Upload upload = new S3Upload(calls, settings, settings.prefix() + name);
    try {
      content.writeTo(upload);
      upload.complete();
    } catch (IOException | RuntimeException e) {
      upload.abort(e);
      throw e;
    }
  }

  @Override
  public OpenFile open(String name) throws IOException {
    S3Download download = new S3Download(calls, settings.bucket(), settings.prefix() + name);
    return new OpenFile(download, download.sizeBytes());
  }

  @Override
  public List<String> names() throws IOException {
    return calls.call(
        "listing",
        s3 ->
            s3
                .listObjectsV2Paginator(
                    in -> in.bucket(settings.bucket()).prefix(settings.prefix()).delimiter("/"))
                .contents()
                .stream()
                .map(object -> object.key().substring(settings.prefix().length()))
                .toList());
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      calls.call(
          "deletion of " + name,
          s3 -> s3.deleteObject(in -> in.bucket(settings.bucket()).key(settings.prefix() + name)));
    } catch (IOException e) {
      // Ignore "not found", which Google Cloud Storage returns for an object that is already
      // deleted.
      if (!S3Calls.isNotFound(e)) {
        throw e;
      }
    }
  }

  @Override
  public void close() {
    calls.close();
  }

  @Override
  public String toString() {
    return S3Settings.SCHEME + settings.bucket() + "/" + settings.prefix();
  }
}
