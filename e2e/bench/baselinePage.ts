/**
 * A minimal React page, built with the same React version and bundler, that serves as the baseline
 * for load time. It is rebuilt in the results folder on every run.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';

const HTML = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <title>Bare</title>
  </head>
  <body>
    <div id="root"></div>
    <script type="module" src="./main.js"></script>
  </body>
</html>
`;

/** A button whose label changes from Pause to Play when pressed. */
const SCRIPT = `import { createElement, StrictMode, useState } from 'react';
import { createRoot } from 'react-dom/client';

function Counter() {
  const [count, setCount] = useState(0);
  const name = count === 0 ? 'Pause' : 'Play';
  return createElement('button', { 'aria-label': name, onClick: () => setCount(count + 1) }, name);
}

createRoot(document.getElementById('root')).render(
  createElement(StrictMode, null, createElement(Counter)),
);
`;

/**
 * Builds the minimal React page used as a load-time baseline. Returns its root folder, which
 * contains `dist`.
 */
export async function buildBaselinePage(folder: string): Promise<string> {
  const root = join(folder, 'bare');
  mkdirSync(root, { recursive: true });
  writeFileSync(join(root, 'index.html'), HTML);
  writeFileSync(join(root, 'main.js'), SCRIPT);
  await build({ root, configFile: false, base: './', logLevel: 'error' });
  return root;
}
