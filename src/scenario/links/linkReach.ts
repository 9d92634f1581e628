/** Tells from a link's address who can open it. */

export type LinkReach = 'file' | 'computer' | 'network' | 'anyone';

const LOOPBACK_HOST = /^((.+\.)?localhost|(127|0)(\.\d+){3}|\[::1?\]|\[::ffff:7f\w\w:\w+\])$/;
/** Private, shared and link-local ranges, names without a dot, and the suffixes of local networks. */
const LOCAL_HOSTS = [
  /^(10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01])|169\.254|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))(\.\d+){2}$/,
  /^\[(f[cd]\w|fe[89ab])\w:/,
  /^[\w-]+$/,
  /\.(local|localdomain|lan|home|home\.arpa|internal|test)$/,
];

/** Takes a parsed URL, whose host is in its canonical form. */
export function getLinkReach(url: {
  readonly protocol: string;
  readonly hostname: string;
}): LinkReach {
  if (!/^https?:$/.test(url.protocol)) return 'file';
  const host = url.hostname.replace(/\.$/, '');
  if (LOOPBACK_HOST.test(host)) return 'computer';
  return LOCAL_HOSTS.some((pattern) => pattern.test(host)) ? 'network' : 'anyone';
}

export const LINK_REACH_TEXTS: Readonly<Record<LinkReach, string>> = {
  file: 'Links point to a file that only you can open.',
  computer: 'Links open only on this computer.',
  network: 'Links open only on this local network, not at home.',
  anyone: 'Links open for anyone who can visit the site.',
};
