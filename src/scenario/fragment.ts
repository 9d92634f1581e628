/**
 * Encodes a document as a URL fragment: a prefix that identifies its type, then its JSON as
 * base64url of raw deflate. Browsers never send the fragment to a server. Encoding and decoding are
 * synchronous and lossless. Each decoding stage has its own size limit and error message, and an
 * invalid link never throws.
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

/** The type of document that a share link contains. */
export interface LinkKind {
  /** The fragment's prefix, such as `#s=`. */
  readonly prefix: string;
  /** The noun used for the document in error messages. */
  readonly of: 'scenario' | 'lesson';
}

/** The `path` reported for problems with the link itself. */
const HERE = 'link';
const DAMAGED = 'The link is corrupted or truncated.';

const again = ({ of }: LinkKind): string =>
  `Copy the entire link again, or ask for the ${of} as a file.`;

/** Compresses text into a URL fragment. Equal texts produce equal fragments. */
export function packFragment({ prefix }: LinkKind, text: string): string {
  // Set `mem` explicitly. By default, the library derives it from a logarithm of the input length.
  return prefix + toBase64url(deflateSync(toUtf8(text), { level: 9, mem: 4 }));
}

/**
 * Encodes a value as a URL fragment, including the prefix. Equal values produce equal fragments.
 * Adds a note recommending a file above 2,000 characters, and fails above 8,000.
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

/**
 * Decodes and decompresses a fragment to at most `bytesMax` bytes of text, without parsing it as
 * JSON.
 */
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

/** Returns the text from the first `#` onward, or all of it if there is no `#`. */
function fragmentOf(address: string): string {
  const text = address.trim();
  const at = text.indexOf('#');
  return at < 0 ? text : text.slice(at);
}

/**
 * Fails with the JSON problems of a link. Problems without a path are attributed to the link
 * itself.
 */
function inLink(kind: LinkKind, problems: readonly Problem[]): Result<never> {
  return refuse(
    problems.map(({ path, problem }) => problemAt(path === '' ? HERE : path, problem, again(kind))),
  );
}

/** Decodes a URL fragment, or a full URL, to plain JSON. */
export function fromFragment(kind: LinkKind, address: string): Result<Json> {
  const { prefix, of } = kind;
  // Only the fragment is decoded, so the rest of the URL does not count toward the limit.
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
