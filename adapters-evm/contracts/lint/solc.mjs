#!/usr/bin/env node
// Stands in for the program solc, which Slither calls, with the compiler from npm that makes our artifacts.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const solc = createRequire(join(process.env.WCN_CONTRACTS_MODULES, 'solc', 'package.json'))('solc');

if (process.argv.includes('--version')) {
  console.log(`Version: ${solc.version()}`);
} else {
  const read = (path) => ({ contents: readFileSync(path, 'utf8') });
  console.log(solc.compile(readFileSync(0, 'utf8'), { import: read }));
}
