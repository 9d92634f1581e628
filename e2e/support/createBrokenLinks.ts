/** Builds one invalid share link for each kind of defect that the page must reject. */
import { deflateSync } from 'fflate';
import { toBase64url } from '../../src/lib/base64url';
import { createShareLink } from './runMomentShareLinks';

/** An invalid link and its expected error message. */
export interface BrokenLink {
  readonly kind: string;
  readonly fragment: string;
  readonly says: RegExp;
}

const VERSIONS = { engine: 1, algorithm: 1 };
const VALID_SCENARIO = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };

function encodeBytes(bytes: Uint8Array): string {
  return `#s=${toBase64url(deflateSync(bytes, { level: 9 }))}`;
}

function encodeText(text: string): string {
  return encodeBytes(new TextEncoder().encode(text));
}

function encodeScenario(change: object): string {
  return encodeText(JSON.stringify({ scenario: { ...VALID_SCENARIO, ...change }, made: VERSIONS }));
}

/** Replaces the character at `at` with a different base64url character. */
function replaceCharacter(fragment: string, at: number): string {
  const other = fragment[at] === 'A' ? 'B' : 'A';
  return fragment.slice(0, at) + other + fragment.slice(at + 1);
}

export async function createBrokenLinks(): Promise<readonly BrokenLink[]> {
  const good = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '7',
    name: 'A good one',
  });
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
      fragment: replaceCharacter(good, 12),
      says: /corrupted|not valid UTF-8|scenario|link/,
    },
    {
      kind: 'no text',
      fragment: encodeBytes(new Uint8Array([0xff, 0xfe, 0x80])),
      says: /not valid UTF-8/,
    },
    { kind: 'no JSON', fragment: encodeText('{"scenario": '), says: /./ },
    { kind: 'a newer version', fragment: encodeScenario({ v: 99 }), says: /version|99/ },
    {
      kind: 'an unknown algorithm',
      fragment: encodeScenario({ algorithm: 'cuckoo' }),
      says: /cuckoo/,
    },
    { kind: 'an unknown key', fragment: encodeScenario({ colour: 'red' }), says: /colour/ },
    { kind: 'too many nodes', fragment: encodeScenario({ nodes: 51 }), says: /50/ },
    { kind: 'a wrong type', fragment: encodeScenario({ nodes: 'five' }), says: /./ },
    {
      kind: 'a range upside down',
      fragment: encodeScenario({ params: { electionTimeoutMs: [300, 150] } }),
      says: /./,
    },
    {
      kind: 'a node that is not there',
      fragment: encodeScenario({ commands: [{ atMs: 1, do: 'crash', node: 'n77' }] }),
      says: /n77/,
    },
    {
      kind: 'a way into the prototype',
      fragment: encodeText(
        `{"scenario":{"__proto__":{"tainted":1},"v":2},"made":{"engine":1,"algorithm":1}}`,
      ),
      says: /__proto__/,
    },
    { kind: 'a bomb', fragment: encodeBytes(new Uint8Array(16 * 1024 * 1024)), says: /256 KiB/ },
    { kind: 'nested too deep', fragment: encodeText(nested), says: /deep|16/ },
    { kind: 'too long', fragment: `#s=${'A'.repeat(40_000)}`, says: /32768|32,768/ },
  ];
}
