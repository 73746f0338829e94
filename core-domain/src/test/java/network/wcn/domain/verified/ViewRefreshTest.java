package network.wcn.domain.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.verified.ViewRefresh.Voters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewRefreshTest {
  private static final ContractView CURRENT = ofVersion(7);

  private final ViewRefresh refresh = new ViewRefresh(Optional.of(CURRENT));

  private static ContractView ofVersion(long version) {
    ContractView any = ViewFixture.sixOperators();
    return new ContractView(
        any.owner(),
        any.settings(),
        any.operatorSlots(),
        any.keyspaces(),
        any.keyspaceVersion(),
        any.migration(),
        any.maintenance(),
        BigInteger.valueOf(version));
  }

  @ParameterizedTest
  @CsvSource({"6, true", "7, false", "8, true"})
  void whatTheMembersAgreeOnEndsTheSearchAlsoIfTheChainHasGoneBack(long version, boolean isNew) {
    assertEquals(Optional.of(Voters.MEMBERS), refresh.nextPoll());

    refresh.onPolled(Optional.of(ofVersion(version)));

    assertEquals(Optional.empty(), refresh.nextPoll());
    assertEquals(Optional.of(ofVersion(version)).filter(_ -> isNew), refresh.newView());
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, false", "8, true"})
  void ifTheyAgreeOnNothingTheBootstrapNodesMayTellALaterView(long version, boolean isNew) {
    refresh.onPolled(Optional.empty());
    assertEquals(Optional.of(Voters.BOOTSTRAP), refresh.nextPoll());

    refresh.onPolled(Optional.of(ofVersion(version)));

    assertEquals(Optional.empty(), refresh.nextPoll());
    assertEquals(Optional.of(ofVersion(version)).filter(_ -> isNew), refresh.newView());
  }

  @Test
  void ifNobodyAgreesTheViewStays() {
    refresh.onPolled(Optional.empty());
    refresh.onPolled(Optional.empty());

    assertEquals(Optional.empty(), refresh.nextPoll());
    assertEquals(Optional.empty(), refresh.newView());
  }

  @Test
  void aClientWithoutAValidViewTakesAnyThatItsBootstrapNodesAgreeOn() {
    ViewRefresh first = new ViewRefresh(Optional.empty());
    assertEquals(Optional.of(Voters.BOOTSTRAP), first.nextPoll());

    first.onPolled(Optional.of(ofVersion(1)));

    assertEquals(Optional.of(ofVersion(1)), first.newView());
  }

  @Test
  void aLiarWhoKeepsSuggestingAChangeGetsFewerAndFewerSearches() {
    assertEquals(Duration.ofMillis(100), ViewRefresh.pauseAfter(0));
    assertEquals(Duration.ofMillis(200), ViewRefresh.pauseAfter(1));
    assertEquals(Duration.ofSeconds(2), ViewRefresh.pauseAfter(100));
  }

  @Test
  void bootstrapNodesCannotReplaceAViewByAnotherOfItsVersion() {
    ViewRefresh search = new ViewRefresh(Optional.of(ViewFixture.sixOperators()));
    search.onPolled(Optional.empty());

    search.onPolled(Optional.of(ViewFixture.withVerifiedNamespaces(ViewFixture.sixOperators())));

    assertEquals(Optional.empty(), search.newView());
  }
}
