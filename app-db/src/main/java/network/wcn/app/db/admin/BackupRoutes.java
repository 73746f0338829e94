package network.wcn.app.db.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.db.backup.BackupException;
import network.wcn.app.db.backup.BackupRowJson;
import network.wcn.app.db.backup.Backups;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.backup.BackupRow;
import network.wcn.domain.backup.DatabaseBackupProblem;

/**
 * Answers operators' HTTP requests to list, make and restore backups.
 *
 * @see "docs/reference/http.md#admin-port"
 */
final class BackupRoutes {
  private static final int MAX_DAYS = 1000;

  private final Backups backups;
  private final RestorableStore store;
  private final AdminPassword password;
  private final boolean listRequiresPassword;
  private final String codePrefix;

  /**
   * Creates the routes.
   *
   * @param codePrefix prefix of the error codes DUMP_FAILED and RESTORE_FAILED, for older scripts
   */
  BackupRoutes(
      Backups backups,
      RestorableStore store,
      AdminPassword password,
      boolean listRequiresPassword,
      String codePrefix) {
    this.backups = backups;
    this.store = store;
    this.password = password;
    this.listRequiresPassword = listRequiresPassword;
    this.codePrefix = codePrefix;
  }

  private static final Pattern DAYS = Pattern.compile("[0-9]{1,4}");

  HttpReply create(AdminRequest request) {
    return authorized(request, password, _ -> create());
  }

  private HttpReply create() {
    try {
      BackupRow row = backups.backUp(store);
      return AdminReply.success(BackupRowJson.created(row, backups.pathOf(row).toString()));
    } catch (BackupException fault) {
      return failure(fault);
    }
  }

  HttpReply list(AdminRequest request) {
    if (listRequiresPassword && !request.password().map(password::matches).orElse(false)) {
      return unauthorized();
    }
    OptionalInt days =
        request.parameter("days").stream().mapToInt(BackupRoutes::numberOfDays).findFirst();
    if (days.isPresent() && (days.getAsInt() < 1 || days.getAsInt() > MAX_DAYS)) {
      return AdminReply.failure(400, "INVALID_DAYS", "Days parameter must be between 1 and 1000");
    }
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    try {
      for (BackupRow row : backups.list(days)) {
        rows.add(BackupRowJson.write(row, backups.pathOf(row).toString()));
      }
    } catch (BackupException fault) {
      return AdminReply.failure(500, "UNKNOWN_ERROR", String.valueOf(fault.getMessage()));
    }
    return AdminReply.success(rows);
  }

  private static int numberOfDays(String text) {
    return DAYS.matcher(text).matches() ? Integer.parseInt(text) : 0;
  }

  HttpReply restore(AdminRequest request) {
    return authorized(
        request,
        password,
        json -> restore(AdminRequest.text(json, "dump_path"), json.path("accept_old").asBoolean()));
  }

  private HttpReply restore(Optional<String> path, boolean acceptsOld) {
    try {
      if (!acceptsOld) {
        backups.requireRecent(path, "\"accept_old\": true (wcn db backup restore --accept-old)");
      }
      Path backup = backups.restore(Optional.of(store), path, acceptsOld);
      return AdminReply.success(AdminReply.object().put("dump_path", backup.toString()));
    } catch (BackupException fault) {
      return failure(fault);
    }
  }

  /** Passes the JSON body to {@code handler} if it contains the right password. */
  static HttpReply authorized(
      AdminRequest request, AdminPassword password, Function<JsonNode, HttpReply> handler) {
    Optional<JsonNode> json = request.json();
    if (json.isEmpty()) {
      return AdminReply.failure(400, "INVALID_REQUEST", "The body must be a JSON object");
    }
    boolean isAdmin =
        AdminRequest.text(json.get(), "password").map(password::matches).orElse(false);
    return isAdmin ? handler.apply(json.get()) : unauthorized();
  }

  private static HttpReply unauthorized() {
    return AdminReply.failure(401, "UNAUTHORIZED", "Invalid admin password");
  }

  private HttpReply failure(BackupException fault) {
    String message = String.valueOf(fault.getMessage());
    DatabaseBackupProblem problem = fault.problem();
    return switch (problem) {
      case INVALID_DUMP_PATH,
          DUMP_FILE_NOT_FOUND,
          INVALID_DUMP_FILE,
          DUMP_FILE_ACCESS_ERROR,
          DUMP_TOO_OLD ->
          AdminReply.failure(400, problem.name(), message);
      case BACKUP_IN_PROGRESS -> AdminReply.failure(409, problem.name(), message);
      case ENCRYPTION_SECRET_MISSING, ENCRYPTION_SECRET_EMPTY ->
          AdminReply.failure(500, problem.name(), message);
      case DUMP_FAILED, RESTORE_FAILED ->
          AdminReply.failure(500, codePrefix + problem.name(), message);
    };
  }
}
