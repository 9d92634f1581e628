/** Serves the built web app, prints its URL, and opens it in a browser if there is a display. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { LOOPBACK, ROOT, findFreePort, exitWithError } from './project.mjs';
import { prepareClassroom } from './classroom.mjs';
import { serve } from './staticServer.mjs';

const DEFAULT_PORT = 4173;

/** @param {string} commandName */
const formatHelp = (
  commandName,
) => `Usage: ${commandName} [--port <n>] [--class [source]] [--host <address>]

Start the Conclave web app.

Options:
  -p, --port <n>    listen on this port, or with 0 on any free one (default: $PORT, or ${DEFAULT_PORT})
  --class [source]  serve the app on the local network and print its URL and a QR code;
                    source is a scenario or lesson to open (file, library ID or share link)
  --host <address>  with --class, listen on this address
  -h, --help        show this help

Examples:
  ${commandName} --port 8080
  ${commandName} --class raft/split-vote`;

/**
 * `--class` takes an optional value: the scenario or lesson to open.
 * @param {string[]} argv
 */
function parseOptions(argv) {
  const options = /** @type {const} */ ({
    port: { type: 'string', short: 'p' },
    class: { type: 'boolean' },
    host: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  });
  const { values, positionals } = parseArgs({
    args: argv,
    options,
    allowPositionals: true,
    strict: false,
  });
  const known = Object.keys(options);
  for (const name of Object.keys(values).filter((option) => !known.includes(option))) {
    const similar = known.find(
      (option) => new Set([...option].filter((letter) => name.includes(letter))).size >= 3,
    );
    const hint = similar === undefined ? '' : ` Did you mean '--${similar}'?`;
    console.error(
      `Warning: Ignoring unknown option '${name.length > 1 ? '--' : '-'}${name}'.${hint}`,
    );
  }
  const port = Number(values.port ?? process.env['PORT'] ?? DEFAULT_PORT);
  return {
    port: Number.isInteger(port) && port >= 0 && port < 65_536 ? port : null,
    isHelp: values.help !== undefined,
    isClass: values.class !== undefined,
    source: typeof values.class === 'string' ? values.class : positionals[0],
    host: typeof values.host === 'string' ? values.host : undefined,
  };
}

/** Returns null in CI and on a machine without a display. */
function getOpenCommand() {
  if (process.env['CI']) return null;
  if (process.platform === 'darwin') return { command: 'open', args: [] };
  if (process.platform === 'win32') return { command: 'cmd', args: ['/c', 'start', ''] };
  const display = process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY'];
  return display ? { command: 'xdg-open', args: [] } : null;
}

/** @param {string} url */
function openInBrowser(url) {
  const opener = getOpenCommand();
  if (!opener) return;
  const child = spawn(opener.command, [...opener.args, url], { stdio: 'ignore', detached: true });
  // The URL has been printed, so failing to open a browser is not an error.
  child.on('error', () => {});
  child.unref();
}

/**
 * Serves `dist/` until Ctrl+C, on loopback and, with `--class`, on the local network. Exits with a message on error.
 * @param {string[]} argv `--port N`, `--class [SOURCE]`, `--host ADDRESS`
 * @param {{ commandName: string, build?: () => Promise<void> }} options `commandName`: the command as the user typed it, for
 *   messages; `build`: runs after the options and the port have been checked
 */
export async function startApp(argv, { commandName, build }) {
  const { port: requestedPort, isHelp, isClass, source, host } = parseOptions(argv);
  if (isHelp) return console.log(formatHelp(commandName));
  const wanted = requestedPort ?? exitWithError('The port must be an integer from 0 to 65535.');
  if (host !== undefined && !isClass) {
    exitWithError(`--host requires --class. Run: ${commandName} --class --host ${host}`);
  }
  const port =
    (await findFreePort(wanted)) ??
    exitWithError(
      `Port ${wanted} is already in use. Stop the program that is using it, or run: ${commandName} --port ${wanted + 1}`,
    );
  await build?.();
  const { forTeacher, forClass, lines } = isClass
    ? await prepareClassroom({ port, source, host, commandName })
    : {
        forTeacher: {},
        forClass: null,
        lines: [
          'Only this computer can open it. For students, choose Teach > Publish, or use --class.',
        ],
      };
  const listeners = [{ host: LOOPBACK, port, ...forTeacher }, ...(forClass ? [forClass] : [])];
  /** @type {import('node:http').Server[]} */
  const servers = [];
  for (const listener of listeners) {
    const server = await serve(join(ROOT, 'dist'), listener).catch((error) =>
      exitWithError(`Failed to start the server: ${error.message}`),
    );
    servers.push(server);
  }
  const url = `http://${LOOPBACK}:${port}/`;
  console.log(`Conclave is running at ${url} (press Ctrl+C to stop)`);
  for (const line of lines) console.log(line);
  openInBrowser(url);
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) {
    process.once(signal, () => {
      // Do not wait for the browser's keep-alive connections.
      for (const server of servers) server.close().closeAllConnections();
    });
  }
}
