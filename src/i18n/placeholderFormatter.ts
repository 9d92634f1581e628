/** Gives i18next the placeholder formats of `lib/textFormats.ts`. */
import type { FormatterModule } from 'i18next';
import type { TimeUnit } from '../lib/textFormats';
import { formatPlaceholder } from '../lib/textFormats';

/** Replaces i18next's own formatter, which ignores errors and the case of a format's name. */
export function createPlaceholderFormatter(
  getUnit: () => TimeUnit,
): Pick<FormatterModule, 'type'> & { readonly format: unknown } {
  return {
    type: 'formatter',
    format: (value: string | number | undefined, format: string) =>
      value === undefined ? undefined : formatPlaceholder(value, format, getUnit()),
  };
}
