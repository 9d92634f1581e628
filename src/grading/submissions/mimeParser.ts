/**
 * A minimal MIME parser (RFC 2045 to 2047), sufficient to get the sender and the text of an email.
 */
import { fromBase64url } from '../../lib/base64url';
import { decodeBytesWithCharset } from '../../lessons/decodeAnswersFile';

export interface MimePart {
  /** Header values by lowercase header name. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: string;
}

export function parseMimeHeaders(block: string): MimePart['headers'] {
  const lines = block.replace(/\n[ \t]+/g, ' ').matchAll(/^([\w-]+) ?:(.*)$/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name.toLowerCase(), value.trim()]));
}

export function parseMimePart(text: string): MimePart {
  const end = `\n${text}\n\n`.indexOf('\n\n');
  return { headers: parseMimeHeaders(text.slice(0, end)), body: text.slice(end + 1) };
}

/** Returns an empty string if the parameter is absent. */
export function getContentTypeParameter(headers: MimePart['headers'], name: string): string {
  const pattern = new RegExp(`;\\s*${name}=(?:"([^"]*)"|([^;\\s]*))`, 'i');
  const [, quoted, bare] = pattern.exec(headers.get('content-type') ?? '') ?? [];
  return quoted ?? bare ?? '';
}

/** Returns `text` unchanged if it is not valid base64. */
function decodeBase64(text: string, charset: string): string {
  const letters = text.replace(/[\s=]/g, '').replaceAll('+', '-').replaceAll('/', '_');
  const decoded = fromBase64url(letters);
  return decoded.ok ? decodeBytesWithCharset(decoded.bytes, charset) : text;
}

function decodeQuotedPrintable(text: string, charset: string): string {
  // Multi-byte charsets such as Shift JIS mix escaped and literal bytes, so whole ASCII runs are decoded.
  return text.replace(/=[ \t]*\n/g, '').replace(/[ -~]+/g, (run) => {
    const bytes = run.replace(/=([\dA-F]{2})/gi, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    );
    if (bytes === run) return run;
    return decodeBytesWithCharset(
      Uint8Array.from(bytes, (char) => char.charCodeAt(0)),
      charset,
    );
  });
}

export function decodeMimeBody({ headers, body }: MimePart): string {
  const charset = getContentTypeParameter(headers, 'charset');
  const encoding = headers.get('content-transfer-encoding')?.toLowerCase();
  if (encoding === 'base64') return decodeBase64(body, charset).replace(/\r\n?/g, '\n');
  return encoding === 'quoted-printable' ? decodeQuotedPrintable(body, charset) : body;
}

/** Decodes RFC 2047 encoded words such as `=?UTF-8?Q?Zo=C3=AB?=`. */
export function decodeMimeHeader(value: string): string {
  return value
    .replace(/\?=\s+=\?/g, '?==?')
    .replace(
      /=\?([\w-]+)\?([BQ])\?([^?]*)\?=/gi,
      (_, charset: string, kind: string, data: string) =>
        kind.toUpperCase() === 'B'
          ? decodeBase64(data, charset)
          : decodeQuotedPrintable(data.replaceAll('_', ' '), charset),
    );
}
