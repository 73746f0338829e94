package network.wcn.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** {@link IfChanged} for the tests of staking, rewards and open networks on a real chain. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@IfChanged({
  "adapters-evm/contracts",
  "adapters-evm/src/main/java/network/wcn/adapter/evm/incentive",
  "apps/cli/src/main/java/network/wcn/cli/incentive",
  "apps/cli/src/main/java/network/wcn/cli/open",
  "core-domain/staking/src/main",
  "libs/rewards/src/main"
})
public @interface IfStakingChanged {}
