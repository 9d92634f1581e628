/**
 * Builds the contents of the npm package: the web app, the CLI, and the library with its types. npm also runs this
 * script after `npm install` in the repository, where it does nothing because every script builds what it needs.
 */
import './lib/checkNodeVersion.mjs';
import { existsSync } from 'node:fs';

const { CLI_SOURCES, buildCliIfStale, buildIfStale, isStale, exitWithError, resolveTool } =
  await import('./lib/project.mjs');

/**
 * npm sets `npm_package_resolved` when it packs a dependency, but not when it installs the project itself. pnpm runs
 * `prepack` instead.
 */
const isPacking =
  process.env['npm_package_resolved'] !== undefined ||
  process.env['npm_lifecycle_event'] === 'prepack';

if (isPacking) {
  if (!existsSync(resolveTool('vite'))) {
    // With -g, npm also installs the build tools of a Git dependency globally, where the build cannot find them.
    exitWithError(
      'Conclave cannot be built here, because npm does not install the build tools when a Git URL is installed with -g. ' +
        'Install it without -g, or clone the project, run `npm ci && npm pack` there, and install the packed file with -g.',
    );
  }
  const { writeDeclarations } = await import('./lib/declarations.mjs');
  await buildIfStale();
  await buildCliIfStale();
  if (isStale('dist-cli/types/cli/library.d.ts', CLI_SOURCES)) {
    await writeDeclarations('cli/library', 'dist-cli/types');
  }
}
