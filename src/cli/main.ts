/** The entry point of the CLI (`npm run -s sim -- <subcommand>`) and of its worker threads. */
import { fileURLToPath } from 'node:url';
import { isPoolWorkerThread, listenForWorkerJobs } from './worker';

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
    import('./guardedCommandLine'),
    import('./stdioAndFileAccess'),
  ]);
  // The bundle is built into a direct subdirectory of the project root.
  const root = fileURLToPath(new URL('..', import.meta.url));
  process.exitCode = await runGuardedCommandLine(
    process.argv.slice(2),
    createProcessIo(root),
    root,
  );
}
