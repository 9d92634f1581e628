/** Copying for people: links as whole addresses, and a way that still works where the browser refuses the new one. */

/** The whole address with this fragment. */
export function addressOf(fragment: string): string {
  return window.location.href.split('#')[0] + fragment;
}

/** Copies what stands in a field. False: the browser lets nobody; then it is selected, to be copied by hand. */
export async function copyFrom(
  field: HTMLInputElement | HTMLTextAreaElement | null,
): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(field?.value ?? '');
    return true;
  } catch {
    const focused = document.activeElement;
    field?.select();
    // The old way still works where the new one is blocked.
    const isCopied = document.execCommand('copy');
    // The field may be one that nobody sees.
    if (isCopied && focused instanceof HTMLElement) focused.focus();
    return isCopied;
  }
}
