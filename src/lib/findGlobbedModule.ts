/** Looks up the result of `import.meta.glob` by algorithm or workload ID. */

/** Returns the file that belongs to `algorithms/<id>/` or `workloads/<id>/`, if the glob matched one. */
export function findModuleByFolderId<T>(
  files: { readonly [path: string]: T },
  id: string,
): T | undefined {
  const path = Object.keys(files).find(
    (candidate) => /\/(?:algorithms|workloads)\/([^/]+)\//.exec(candidate)?.[1] === id,
  );
  return path === undefined ? undefined : files[path];
}
