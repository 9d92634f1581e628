/** Helpers for copying share links, with a fallback for browsers that block the Clipboard API. */

/**
 * Returns false if the browser blocks copying. The text is then left selected for the user to copy.
 */
export async function copyFieldToClipboard(
  field: HTMLInputElement | HTMLTextAreaElement | null,
): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(field?.value ?? '');
    return true;
  } catch {
    const focused = document.activeElement;
    field?.select();
    // `execCommand` still works in some places where the Clipboard API is blocked.
    const isCopied = document.execCommand('copy');
    // Restore focus, because the field may be hidden.
    if (isCopied && focused instanceof HTMLElement) focused.focus();
    return isCopied;
  }
}
