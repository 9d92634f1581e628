/** The entry point of the CLI (`npm run -s sim -- <subcommand>`) and of its worker threads. */
import { dirname } from 'node:path';
import { BUNDLE_FOLDER } from './bundleFolder';
import { isPoolWorkerThread, listenForWorkerJobs } from './workers/worker';

if (isPoolWorkerThread()) {
  listenForWorkerJobs();
} else {
  // A closed pipe, as with `| head`, is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    throw error;
  });

  // Imported lazily, because worker threads do not need the subcommands and would start more
  // slowly.
  const [{ runGuardedCommandLine }, { createProcessIo }] = await Promise.all([
    import('./workers/guardedCommandLine'),
    import('./stdioAndFileAccess'),
  ]);
  const root = dirname(BUNDLE_FOLDER);
  process.exitCode = await runGuardedCommandLine(
    process.argv.slice(2),
    createProcessIo(root),
    root,
  );
}
