package network.wcn.domain.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewVoteTest {
  private static final ContractView TRUE_VIEW = ViewFixture.sixOperators();
  private static final ContractView FALSE_VIEW = ViewFixture.withVerifiedNamespaces(TRUE_VIEW);

  @ParameterizedTest
  @CsvSource({"1,2", "2,2", "3,2", "4,3", "5,3", "6,4", "16,9"})
  void aViewNeedsMoreThanHalfOfTheVotersAndAtLeastTwo(int voters, int needed) {
    ViewVote<Integer> vote = new ViewVote<>(voters);
    for (int voter = 1; voter < needed; voter++) {
      assertEquals(Optional.empty(), vote.add(voter, TRUE_VIEW));
    }

    assertEquals(Optional.of(TRUE_VIEW), vote.add(needed, TRUE_VIEW));
  }

  @Test
  void aVoterCountsOnceAndOnlyWithItsLatestAnswer() {
    ViewVote<String> vote = new ViewVote<>(3);

    assertEquals(Optional.empty(), vote.add("a", FALSE_VIEW));
    assertEquals(Optional.empty(), vote.add("a", FALSE_VIEW));
    assertEquals(Optional.empty(), vote.add("a", TRUE_VIEW));
    assertEquals(Optional.empty(), vote.add("b", FALSE_VIEW));
    assertEquals(Optional.of(TRUE_VIEW), vote.add("c", TRUE_VIEW));
  }
}
