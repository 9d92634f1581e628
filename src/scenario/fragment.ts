/**
 * A document in an address: a few letters that say what it is, then base64url of raw deflate of its JSON. The
 * fragment is never sent to a server. Writing and reading are synchronous and lose nothing; each stage of reading
 * has its cap and its own plain sentence, and nothing throws for a bad link.
 */
import { deflateSync } from 'fflate';
import type { Json } from '../engine/protocol';
import { fromBase64url, toBase64url } from '../lib/base64url';
import { fromUtf8, toUtf8 } from '../lib/utf8';
import { parseJson } from './document';
import { inflateCapped } from './inflate';
import {
  FRAGMENT_CHARACTERS_MAX,
  INFLATED_BYTES_MAX,
  LINK_CHARACTERS_EASY,
  LINK_CHARACTERS_MAX,
} from './limits';
import { plainJson } from './plain';
import { problemAt, refuse, refuseAt } from './problems';
import type { Problem, Result } from './types';

/** What a link can hold. */
export interface LinkKind {
  /** What its fragment begins with. */
  readonly prefix: string;
  /** What it is called in sentences. */
  readonly of: 'scenario' | 'lesson';
}

/** Where a problem of the link itself is said to be. */
const HERE = 'link';
const DAMAGED = 'The link is corrupted or truncated.';

const again = ({ of }: LinkKind): string =>
  `Copy the entire link again, or ask for the ${of} as a file.`;

/** A text as a fragment: equal texts give equal ones. */
export function packFragment({ prefix }: LinkKind, text: string): string {
  // The memory is said outright: left to the library, it would come from a logarithm of the length.
  return prefix + toBase64url(deflateSync(toUtf8(text), { level: 9, mem: 4 }));
}

/**
 * The fragment that holds this value, its prefix included; equal values give equal fragments. Beyond 2,000
 * characters it carries a note that a file is easier to hand on; beyond 8,000 it is refused.
 */
export function toFragment(kind: LinkKind, value: unknown): Result<string> {
  const fragment = packFragment(kind, JSON.stringify(value));
  if (fragment.length > LINK_CHARACTERS_MAX) {
    const problem = `The link would be ${fragment.length} characters long, and many apps would truncate it.`;
    return refuseAt(HERE, problem, 'Save a file instead.');
  }
  if (fragment.length <= LINK_CHARACTERS_EASY) return { ok: true, value: fragment };
  const problem = `The link is ${fragment.length} characters long, so some apps may truncate it.`;
  return {
    ok: true,
    value: fragment,
    notes: [problemAt(HERE, problem, 'Sharing a file is more reliable.')],
  };
}

/** The text inside a fragment, of at most so many bytes: every stage before JSON. */
export function unpackFragment(
  kind: LinkKind,
  fragment: string,
  bytesMax: number = INFLATED_BYTES_MAX,
): Result<string> {
  const { prefix } = kind;
  const letters = fragment.slice(prefix.length);
  const packed = fromBase64url(letters);
  if (!packed.ok && /^[\w-]*$/.test(letters)) return refuseAt(HERE, DAMAGED, again(kind));
  if (!packed.ok) {
    const place = packed.at + prefix.length + 1;
    return refuseAt(HERE, `The link has an invalid character at position ${place}.`, again(kind));
  }
  const inflated = inflateCapped(packed.bytes, bytesMax);
  if (!inflated.ok) {
    const problem =
      inflated.why === 'tooLarge'
        ? `The data in the link exceeds ${bytesMax / 1024} KiB when decompressed.`
        : DAMAGED;
    return refuseAt(HERE, problem, again(kind));
  }
  const text = fromUtf8(inflated.bytes);
  if (text.ok) return { ok: true, value: text.text };
  return refuseAt(
    HERE,
    `The data in the link is not valid UTF-8 (byte ${text.at + 1}).`,
    again(kind),
  );
}

/** The fragment of an address or of what was pasted: from the first `#` on. */
function fragmentOf(address: string): string {
  const text = address.trim();
  const at = text.indexOf('#');
  return at < 0 ? text : text.slice(at);
}

/** Problems of the JSON in a link, said to be in the link where they have no path of their own. */
function inLink(kind: LinkKind, problems: readonly Problem[]): Result<never> {
  return refuse(
    problems.map(({ path, problem }) => problemAt(path === '' ? HERE : path, problem, again(kind))),
  );
}

/** The value in a fragment or in a whole address, as plain JSON. */
export function fromFragment(kind: LinkKind, address: string): Result<Json> {
  const { prefix, of } = kind;
  // An address before the fragment costs nothing: only the fragment is ever unpacked.
  const fragment = fragmentOf(address);
  if (!fragment.startsWith(prefix) || fragment.length === prefix.length) {
    const hint = `A ${of} link must contain data after ${prefix}. Copy the entire link again.`;
    return refuseAt(HERE, `This URL does not contain a ${of}.`, hint);
  }
  if (fragment.length > FRAGMENT_CHARACTERS_MAX) {
    const problem = `The link is ${fragment.length} characters long, but the limit is ${FRAGMENT_CHARACTERS_MAX}.`;
    return refuseAt(HERE, problem, `Ask for the ${of} as a file.`);
  }
  const text = unpackFragment(kind, fragment);
  if (!text.ok) return text;
  const json = parseJson(text.value);
  return json.ok ? plainJson(json.value) : inLink(kind, json.problems);
}
