/**
 * Where the headless command starts: `npm run -s sim -- <verb>`. All of it is in `command.ts`. The
 * command's worker threads start from this same file.
 */
import { fileURLToPath } from 'node:url';
import { isWorker, serve } from './worker';

if (isWorker()) {
  serve();
} else {
  // A reader that has seen enough (`| head`) is no failure.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    throw error;
  });

  // Only here: a thread has no use for what all the verbs set up, and would start the later for it.
  const [{ command }, { processIo }] = await Promise.all([import('./command'), import('./io')]);
  // This file is built into a folder of the project.
  const root = fileURLToPath(new URL('..', import.meta.url));
  process.exitCode = await command(process.argv.slice(2), processIo(root), process.env);
}
