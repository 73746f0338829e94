// Compiles src/ with solc from npm and writes artifacts/ (or the directory named as argument): ABI, storage
// layout and code as JSON.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
// Where package.json's packages were installed: here, or where a build put them.
const modules = resolve(process.env.WCN_CONTRACTS_MODULES ?? join(here, 'node_modules'));
if (!existsSync(modules)) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: here, stdio: 'inherit' });
}
const output = resolve(process.argv[2] ?? join(here, 'artifacts'));
const solc = createRequire(join(modules, 'solc', 'package.json'))('solc');

const wanted = {
  'src/Cluster.sol': ['Cluster'],
  'src/ClusterLoader.sol': ['ClusterLoader'],
  'src/DevnetCluster.sol': ['DevnetCluster'],
  '@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol': ['ERC1967Proxy'],
  '@openzeppelin/contracts/governance/TimelockController.sol': ['TimelockController'],
  'src/incentive/NodePerformanceRewards.sol': ['NodePerformanceRewards'],
  'src/incentive/OperatorRegistry.sol': ['OperatorRegistry'],
  'src/incentive/PerformanceManager.sol': ['PerformanceManager'],
  'src/incentive/StakeWeight.sol': ['StakeWeight'],
  'src/incentive/StakingLens.sol': ['StakingLens'],
  'src/incentive/StakingRewardDistributor.sol': ['StakingRewardDistributor'],
  'src/incentive/TestToken.sol': ['TestToken'],
  'src/open/Admission.sol': ['Admission'],
  'src/open/Delegation.sol': ['Delegation'],
  'src/open/StakeGovernor.sol': ['StakeGovernor'],
};
const read = (path) => readFileSync(path.startsWith('@') ? join(modules, path) : join(here, path), 'utf8');

/** Returns a type with the fields of its structs, and without the compiler's IDs. */
function typeName(types, id) {
  const { label, members, key, value, base } = types[id];
  if (members) return `{${members.map((member) => `${typeName(types, member.type)} ${member.label}`).join(', ')}}`;
  if (key) return `mapping(${typeName(types, key)} => ${typeName(types, value)})`;
  return base ? typeName(types, base) + label.slice(label.lastIndexOf('[')) : label;
}

/** Returns slot, offset, name and type of each field. Gaps are left out, since new fields take their place. */
const fields = ({ storage, types }) =>
  storage
    .filter((field) => !/gap$/i.test(field.label))
    .map((field) => `${field.slot}+${field.offset} ${field.label}: ${typeName(types, field.type)}`);

const result = JSON.parse(
  solc.compile(
    JSON.stringify({
      language: 'Solidity',
      sources: Object.fromEntries(Object.keys(wanted).map((path) => [path, { content: read(path) }])),
      settings: {
        evmVersion: 'cancun',
        optimizer: { enabled: true, runs: 200 },
        // Without a hash of the sources in it, the code depends on what it does only.
        metadata: { bytecodeHash: 'none', appendCBOR: false },
        outputSelection: Object.fromEntries(
          Object.entries(wanted).map(([path, names]) => [
            path,
            Object.fromEntries(names.map((name) => [name, ['abi', 'storageLayout', 'evm.bytecode.object', 'evm.deployedBytecode.object']])),
          ]),
        ),
      },
    }),
    { import: (path) => ({ contents: read(path) }) },
  ),
);

// OpenZeppelin's `at` and our released `leave` cannot be renamed.
const problems = (result.errors ?? []).filter((problem) => !/^"(at|leave)" will be promoted to keyword/.test(problem.message));
for (const problem of problems) {
  console.error(problem.formattedMessage);
}
if (problems.length > 0) {
  process.exit(1);
}
mkdirSync(output, { recursive: true });
for (const [path, names] of Object.entries(wanted)) {
  for (const name of names) {
    const contract = result.contracts[path][name];
    const artifact = {
      compiler: solc.version(),
      abi: contract.abi,
      storage: fields(contract.storageLayout),
      bytecode: '0x' + contract.evm.bytecode.object,
    };
    writeFileSync(join(output, name + '.json'), JSON.stringify(artifact, null, 1) + '\n');
    console.log(`${name}: ${contract.evm.deployedBytecode.object.length / 2} bytes of code`);
  }
}
