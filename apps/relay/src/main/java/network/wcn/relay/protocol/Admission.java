package network.wcn.relay.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import network.wcn.relay.protocol.NotAdmittedException.Reason;
import network.wcn.relay.rules.ClientId;

/**
 * Decides who may connect.
 *
 * @param urls under which clients reach this relay; if there is none, those of loopback
 * @param projectIds if there is none, all are admitted
 * @param origins in lower case; if there is none, all are admitted
 * @param clockTolerance how wrong a client's clock may be
 */
public record Admission(
    Set<Endpoint> urls, Set<String> projectIds, Set<String> origins, Duration clockTolerance) {
  /**
   * Returns the client that has signed a token. A value that a request lacks is empty.
   *
   * @param apps the names that a request gives its app: its origin, and those in the query
   * @throws NotAdmittedException if it may not connect
   */
  public ClientId admit(String jwt, String projectId, List<String> apps, long nowSeconds) {
    if (!projectIds.isEmpty() && !projectIds.contains(projectId)) {
      throw new NotAdmittedException(Reason.PROJECT, "this relay does not admit the projectId");
    }
    if (jwt.isEmpty()) {
      checkApp(apps, "");
      throw new NotAdmittedException(
          Reason.TOKEN, "the token is missing: send ?auth=JWT or Authorization: Bearer JWT");
    }
    ClientToken token = ClientToken.verify(jwt);
    checkApp(apps, token.audience());
    checkTimes(token, nowSeconds);
    // Otherwise any other relay that a client uses could act as that client here.
    if (!isThisRelay(token.audience())) {
      throw new NotAdmittedException(
          Reason.AUDIENCE,
          "the token's aud is not among this relay's RELAY_URLS: " + token.audience());
    }
    return token.client();
  }

  /**
   * Programs other than browsers send no origin, or the relay's own. The first name counts, since a
   * page cannot choose its origin.
   */
  private void checkApp(List<String> names, String audience) {
    Optional<String> app =
        names.stream().filter(name -> !name.isEmpty() && !isOwnOrigin(name, audience)).findFirst();
    if (!origins.isEmpty()
        && app.isPresent()
        && !origins.contains(app.get().toLowerCase(Locale.ROOT))) {
      throw new NotAdmittedException(
          Reason.ORIGIN, "this relay does not admit the origin " + app.get());
    }
  }

  /** On loopback, only the token's audience tells the relay's port from that of a page. */
  private boolean isOwnOrigin(String name, String audience) {
    return isThisRelay(name)
        && (!urls.isEmpty() || Endpoint.of(name).equals(Endpoint.of(audience)));
  }

  private boolean isThisRelay(String url) {
    return Endpoint.of(url)
        .filter(endpoint -> urls.isEmpty() ? endpoint.isLoopback() : urls.contains(endpoint))
        .isPresent();
  }

  private void checkTimes(ClientToken token, long nowSeconds) {
    long tolerance = clockTolerance.toSeconds();
    if (token.issuedAtSeconds() > nowSeconds + tolerance) {
      throw new NotAdmittedException(
          Reason.CLOCK,
          "the token is from %d s in the future: check the device's clock"
              .formatted(token.issuedAtSeconds() - nowSeconds));
    }
    if (token.expiresAtSeconds().orElse(Long.MAX_VALUE) < nowSeconds - tolerance) {
      throw new NotAdmittedException(
          Reason.CLOCK, "the token has expired: make a new one, or check the device's clock");
    }
  }
}
