package com.example.chain;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.storage.engine.FileTree;

/**
 * The chain of one network: a folder of numbered files that never change. Replace this class to use
 * a real chain.
 */
record Blocks(Path folder) {
  Blocks(Path root, OperatorId network) {
    this(root.resolve(network.toString()));
  }

  /** Returns a block, or nothing if the chain ends before it. */
  Optional<String> read(int number) {
    try {
      return Optional.of(Files.readString(file(number)));
    } catch (IOException e) {
      if (e instanceof NoSuchFileException && number > 0 && Files.isDirectory(folder)) {
        return Optional.empty();
      }
      throw new ChainException("cannot read the network in " + folder + ": " + e, e);
    }
  }

  /** Adds a block durably, and returns false if another writer has taken its number. */
  boolean append(int number, String content) {
    Path draft = folder.resolve(UUID.randomUUID() + ".draft");
    try {
      if (number == 0) {
        FileTree.sync(Files.createDirectories(folder).resolve(".."));
      }
      try {
        FileTree.sync(Files.writeString(draft, content));
        // Unlike a rename, a link fails if the name exists.
        Files.createLink(file(number), draft);
      } catch (FileAlreadyExistsException _) {
        return false;
      } finally {
        Files.deleteIfExists(draft);
      }
      FileTree.sync(folder);
      return true;
    } catch (IOException e) {
      throw new ChainException("cannot write to " + folder + ": " + e, e);
    }
  }

  private Path file(int number) {
    return folder.resolve(Integer.toString(number));
  }
}
