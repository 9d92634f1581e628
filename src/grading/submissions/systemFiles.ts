/** Recognizes files that an operating system or a tool created among students' submissions. */

/** Lists known names only, because a student's own file may start with a dot too. */
const SYSTEM_NAMES: readonly RegExp[] = [
  /^(?:__MACOSX|\.DS_Store|\.localized|\.fseventsd|\.Spotlight-V100|\._.*)$/i,
  /^(?:Thumbs\.db|desktop\.ini|\.directory|\.Trash(?:es|-\d+)?)$/i,
  /^\.(?:git(?:ignore|attributes|keep|modules|hub)?|hg|svn)$/i,
  /^(?:node_modules|__pycache__|site-packages|\.(?:idea|vscode|venv|ipynb_checkpoints|~lock\..*|.*\.sw[op]))$/i,
];

export const isSystemFile = (path: string): boolean =>
  path.split('/').some((name) => SYSTEM_NAMES.some((pattern) => pattern.test(name)));
