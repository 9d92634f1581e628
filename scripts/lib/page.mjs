/** Shows the built page: serves it on this machine, says where, opens it where there is a display. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { LOOPBACK, ROOT, freePort, stop } from './project.mjs';
import { invite } from './invite.mjs';
import { serve } from './serve.mjs';

const DEFAULT_PORT = 4173;

/** @param {string} call */
const formatHelp = (call) => `Usage: ${call} [--port <n>] [--class [source]] [--host <address>]

Start the Conclave web app.

Options:
  -p, --port <n>    listen on this port (default: $PORT, or ${DEFAULT_PORT})
  --class [source]  serve the app on the local network and print its URL and a QR code;
                    source is a scenario or lesson to open (file, library ID or share link)
  --host <address>  with --class, listen on this address
  -h, --help        show this help

Examples:
  ${call} --port 8080
  ${call} --class raft/split-vote`;

/**
 * What a person asked for. `--class` may be followed by what the page opens with.
 * @param {string[]} argv
 */
function wantedOf(argv) {
  const options = /** @type {const} */ ({
    port: { type: 'string', short: 'p' },
    class: { type: 'boolean' },
    host: { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  });
  const { values, positionals } = parseArgs({
    ...{ args: argv, options, allowPositionals: true, strict: false },
  });
  const known = Object.keys(options);
  for (const name of Object.keys(values).filter((one) => !known.includes(one))) {
    const similar = known.find(
      (one) => new Set([...one].filter((letter) => name.includes(letter))).size >= 3,
    );
    const hint = similar === undefined ? '' : ` Did you mean '--${similar}'?`;
    console.error(
      `Warning: Ignoring unknown option '${name.length > 1 ? '--' : '-'}${name}'.${hint}`,
    );
  }
  const port = Number(values.port ?? process.env['PORT'] ?? DEFAULT_PORT);
  return {
    port: Number.isInteger(port) && port > 0 && port < 65_536 ? port : null,
    isHelp: values.help !== undefined,
    isClass: values.class !== undefined,
    scene: typeof values.class === 'string' ? values.class : positionals[0],
    host: typeof values.host === 'string' ? values.host : undefined,
  };
}

/** The command that opens a page here, or null where nobody would see it. */
function opener() {
  if (process.env['CI']) return null;
  if (process.platform === 'darwin') return { command: 'open', args: [] };
  if (process.platform === 'win32') return { command: 'cmd', args: ['/c', 'start', ''] };
  const display = process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY'];
  return display ? { command: 'xdg-open', args: [] } : null;
}

/** @param {string} url */
function openPage(url) {
  const how = opener();
  if (!how) return;
  const child = spawn(how.command, [...how.args, url], { stdio: 'ignore', detached: true });
  // Not being able to open a browser is no fault: the address is on the screen.
  child.on('error', () => {});
  child.unref();
}

/**
 * Serves `dist/` until Ctrl+C: to this machine, and to its network only if `--class` is there. Ends the process with
 * one sentence where it cannot.
 * @param {string[]} argv `--port N`, `--class [SCENE]`, `--host ADDRESS`
 * @param {{ call: string, build?: () => Promise<void> }} how `call`: what a person typed to get here, before
 *   the options; `build`: makes what is served, once it is sure that it can be
 */
export async function showPage(argv, { call, build }) {
  const { port: wanted, isHelp, isClass, scene, host } = wantedOf(argv);
  if (isHelp) return console.log(formatHelp(call));
  const port = wanted ?? stop('The port must be an integer from 1 to 65535.');
  if (host !== undefined && !isClass) {
    stop(`--host requires --class. Run: ${call} --class --host ${host}`);
  }
  if ((await freePort(port)) === null) {
    stop(
      `Port ${port} is already in use. Stop the program that is using it, or run: ${call} --port ${port + 1}`,
    );
  }
  await build?.();
  const { forTeacher, forClass, lines } = isClass
    ? await invite({ port, scene, host, call })
    : { forTeacher: {}, forClass: null, lines: [] };
  const places = [{ host: LOOPBACK, port, ...forTeacher }, ...(forClass ? [forClass] : [])];
  /** @type {import('node:http').Server[]} */
  const servers = [];
  for (const place of places) {
    const server = await serve(join(ROOT, 'dist'), place).catch((error) =>
      stop(`Failed to start the server: ${error.message}`),
    );
    servers.push(server);
  }
  const url = `http://${LOOPBACK}:${port}/`;
  console.log(`Conclave is running at ${url} (press Ctrl+C to stop)`);
  for (const line of lines) console.log(line);
  openPage(url);
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) {
    process.once(signal, () => {
      // A browser keeps its connection open: do not wait for it.
      for (const server of servers) server.close().closeAllConnections();
    });
  }
}
