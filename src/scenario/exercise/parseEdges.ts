/** Parses an edge list as people type or paste it, such as "1-2, 2-3", "(1,2) (2,3)" or "1: 2 3". */
import type { Edge, NodeId } from '../../engine/protocol';
import type { Result } from '../types';
import { failWithProblem, formatValueForErrorMessage } from '../validation/validationProblems';
import { findNodeByName, formatIds } from './parseIds';
import type { ExerciseNode } from './parseIds';

const EXAMPLES =
  'Enter edges such as 1-2, 2-3, or (1,2) (2,3), or one line per node such as 1: 2 3.';
const CONNECTOR = /\s*(?:<?[-‐‑–—−=]+>?|[↔→⟷⟶])\s*/g;
/** An innermost pair of brackets. */
const BRACKETS = /[([{]([^()[\]{}]*)[)\]}]/g;
const SEPARATOR = /(?:[\s,()[\]{}"'“”‘’]|\band\b)+/i;
/** Stands for every kind of dash or arrow. A node ID may contain a hyphen, but never this. */
const LINK = '~';

type Nodes = readonly Pick<ExerciseNode, 'id'>[];
type Names = readonly string[];

const splitWords = (text: string): Names => text.split(SEPARATOR).filter((word) => word !== '');

/** Returns the paths in one line. A path such as 1-2-3 has an edge between consecutive names. */
function splitLine(line: string): readonly Names[] {
  const joined = line.replace(BRACKETS, (whole, inside: string) => {
    const words = splitWords(inside);
    return words.length === 2 && !inside.includes(LINK) ? ` ${words.join(LINK)} ` : whole;
  });
  // Without any dash, as in "1 2" or "1 2, 2 3", two names in a row form an edge.
  if (!joined.includes(LINK)) {
    const words = splitWords(joined);
    const groups = words.length === 2 ? [words] : joined.split(',').map(splitWords);
    return groups
      .filter(({ length }) => length > 0)
      .map((one) => (one.length > 2 ? [one.join(' ')] : one));
  }
  return splitWords(joined).map((word) => word.split(LINK));
}

/** Returns the edges of adjacency lists such as "1: 2 3" or "1: 2, 3, 2: 4". */
function splitAdjacencyLists(line: string): readonly Names[] {
  const [before = '', ...parts] = line.split(/([^\s,:{}"']+)["']?\s*:/);
  const edges: Names[] = splitWords(before).map((word) => [word]);
  for (let at = 0; at < parts.length; at += 2) {
    for (const neighbor of splitWords(parts[at + 1] ?? '')) edges.push([parts[at] ?? '', neighbor]);
  }
  return edges;
}

/** Replaces each dash or arrow with `LINK`, except inside a node ID such as `node-1`. */
function markLinks(text: string, nodes: Nodes): string {
  const hyphenated = nodes.map(({ id }) => id).filter((id) => id.includes('-'));
  const guarded = hyphenated.reduce(
    (result, id) => result.replace(new RegExp(id, 'gi'), (name) => name.replaceAll('-', '%')),
    text,
  );
  return guarded.replace(CONNECTOR, LINK).replaceAll('%', '-');
}

function splitPaths(text: string, nodes: Nodes): readonly Names[] {
  return text
    .normalize('NFKC')
    .replace(/^\s*E\s*=(?!>)/, '')
    .split(/[\n;]/)
    .map((line) => markLinks(line.trim().replace(/\.$/, ''), nodes))
    .flatMap((line) => (line.includes(':') ? splitAdjacencyLists(line) : splitLine(line)));
}

/** Lists each name in the complete edges once, ignoring case. `known` keeps hyphenated IDs whole. */
export function listNamesInEdges(text: string, known: Nodes): Names {
  const names = splitPaths(text, known)
    .filter((path) => path.length > 1 && path.every((name) => name !== '' && !name.includes(LINK)))
    .flat();
  const keys = names.map((name) => name.toLowerCase());
  return names.filter((name, at) => keys.indexOf(name.toLowerCase()) === at);
}

/**
 * Returns each edge once, in the order given, because adjacency lists name every edge twice.
 * Scenario validation checks for self-loops and connectivity.
 */
export function parseEdges(text: string, nodes: Nodes): Result<readonly Edge[]> {
  const paths = splitPaths(text, nodes);
  if (paths.length === 0 && nodes.length > 1)
    return failWithProblem('', 'There are no edges.', EXAMPLES);
  const edges = new Map<string, Edge>();
  for (const names of paths) {
    if (names.length < 2 || names.some((name) => name === '' || name.includes(LINK))) {
      const typed = formatValueForErrorMessage(names.join('-').replaceAll(LINK, '-'));
      return failWithProblem('', `${typed} is not an edge.`, EXAMPLES);
    }
    let previous: NodeId | null = null;
    for (const name of names) {
      const id = findNodeByName(name, nodes)?.id;
      if (id === undefined) {
        const problem = `There is no node ${formatValueForErrorMessage(name)}.`;
        return failWithProblem('', problem, `The nodes are ${formatIds(nodes)}.`);
      }
      if (previous !== null && !edges.has(`${id}>${previous}`))
        edges.set(`${previous}>${id}`, [previous, id]);
      previous = id;
    }
  }
  return { ok: true, value: [...edges.values()] };
}

export function formatEdges(edges: readonly Edge[]): string {
  return edges.map(([a, b]) => `${a}-${b}`).join(', ');
}
