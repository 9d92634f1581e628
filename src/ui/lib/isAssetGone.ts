/** True if the host no longer has a script or a style sheet. Hosts also say so with 403, or with their home page. */
export const isAssetGone = ({ ok, status, headers }: Response): boolean =>
  ok ? headers.get('Content-Type')?.includes('html') === true : [403, 404, 410].includes(status);
