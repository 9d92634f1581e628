/** Builds one invalid share link for each kind of defect that the page must reject. */
import { deflateSync } from 'fflate';
import { toBase64url } from '../../src/lib/base64url';
import { linkTo } from './moments';

/** An invalid link and its expected error message. */
export interface Broken {
  readonly kind: string;
  readonly fragment: string;
  readonly says: RegExp;
}

const MADE = { engine: 1, algorithm: 1 };
const GOOD = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };

function packed(bytes: Uint8Array): string {
  return `#s=${toBase64url(deflateSync(bytes, { level: 9 }))}`;
}

function holding(text: string): string {
  return packed(new TextEncoder().encode(text));
}

function scenario(change: object): string {
  return holding(JSON.stringify({ scenario: { ...GOOD, ...change }, made: MADE }));
}

/** Replaces the character at `at` with a different base64url character. */
function flipped(fragment: string, at: number): string {
  const other = fragment[at] === 'A' ? 'B' : 'A';
  return fragment.slice(0, at) + other + fragment.slice(at + 1);
}

export async function brokenLinks(): Promise<readonly Broken[]> {
  const good = await linkTo({ v: 2, algorithm: 'raft', nodes: 5, seed: '7', name: 'A good one' });
  const nested = `${'['.repeat(5000)}${']'.repeat(5000)}`;
  return [
    {
      kind: 'cut short',
      fragment: good.slice(0, -24),
      says: /corrupted or truncated|invalid character/,
    },
    { kind: 'empty', fragment: '#s=', says: /does not contain a scenario/ },
    {
      kind: 'not base64',
      fragment: `${good.slice(0, 20)}*${good.slice(21)}`,
      says: /position 21/,
    },
    {
      kind: 'one bit off',
      fragment: flipped(good, 12),
      says: /corrupted|not valid UTF-8|scenario|link/,
    },
    {
      kind: 'no text',
      fragment: packed(new Uint8Array([0xff, 0xfe, 0x80])),
      says: /not valid UTF-8/,
    },
    { kind: 'no JSON', fragment: holding('{"scenario": '), says: /./ },
    { kind: 'a newer version', fragment: scenario({ v: 99 }), says: /version|99/ },
    { kind: 'an unknown algorithm', fragment: scenario({ algorithm: 'cuckoo' }), says: /cuckoo/ },
    { kind: 'an unknown key', fragment: scenario({ colour: 'red' }), says: /colour/ },
    { kind: 'too many nodes', fragment: scenario({ nodes: 51 }), says: /50/ },
    { kind: 'a wrong type', fragment: scenario({ nodes: 'five' }), says: /./ },
    {
      kind: 'a range upside down',
      fragment: scenario({ params: { electionTimeoutMs: [300, 150] } }),
      says: /./,
    },
    {
      kind: 'a node that is not there',
      fragment: scenario({ commands: [{ atMs: 1, do: 'crash', node: 'n77' }] }),
      says: /n77/,
    },
    {
      kind: 'a way into the prototype',
      fragment: holding(
        `{"scenario":{"__proto__":{"tainted":1},"v":2},"made":{"engine":1,"algorithm":1}}`,
      ),
      says: /__proto__/,
    },
    { kind: 'a bomb', fragment: packed(new Uint8Array(16 * 1024 * 1024)), says: /256 KiB/ },
    { kind: 'nested too deep', fragment: holding(nested), says: /deep|16/ },
    { kind: 'too long', fragment: `#s=${'A'.repeat(40_000)}`, says: /32768|32,768/ },
  ];
}
