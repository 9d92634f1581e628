/**
 * `npm run typecheck`: checks the source without its tests, then checks that the core modules and the CLI use only the
 * APIs of their platforms. It runs the native compiler; the `typescript` package is for tools that import it.
 */
import './lib/node-version.mjs';

const { node, tool } = await import('./lib/project.mjs');

for (const project of ['source', 'core', 'cli']) {
  const tsc = tool('typescript-native/bin/tsc');
  const { code } = await node([tsc, '-p', `config/tsconfig.${project}.json`], { show: true });
  process.exitCode ||= code;
}
