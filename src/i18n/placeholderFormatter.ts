/** Gives i18next the placeholder formats of `lib/textFormats.ts`, and `list` for arrays. */
import type { FormatterModule } from 'i18next';
import type { TimeUnit } from '../lib/textFormats';
import { formatPlaceholder } from '../lib/textFormats';

/** Replaces i18next's own formatter, which ignores the case of a format's name. */
export function createPlaceholderFormatter(
  getUnit: () => TimeUnit,
  nodeWord?: string,
): Pick<FormatterModule, 'type'> & { readonly format: unknown } {
  return {
    type: 'formatter',
    format(
      value: string | number | string[] | undefined,
      format: string,
      language: string,
      { interpolationkey: name }: { readonly interpolationkey: string },
    ) {
      if (Array.isArray(value)) return new Intl.ListFormat(language).format(value);
      // i18next would drop a placeholder that cannot be filled, which hides the mistake.
      return formatPlaceholder(value, format, getUnit(), nodeWord) ?? `{{${name}, ${format}}}`;
    },
  };
}
