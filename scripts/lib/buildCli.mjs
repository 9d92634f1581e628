/** Builds the CLI and the library. `buildCliIfStale` runs this file in a process of its own. */
import { bundleInChunks } from './bundle.mjs';

await bundleInChunks({ main: 'src/cli/main.ts', library: 'src/cli/installed.ts' }, 'dist-cli');
