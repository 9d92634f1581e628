/** The readable name of an algorithm or workload parameter, or of a variant. */
import type { ParamSpec } from '../../../engine/protocol';

/** Without a label in `texts`, the name is spelled out: `ackWaitMs` becomes "Ack wait". */
export function getParamLabel(
  { name, help }: Pick<ParamSpec, 'name' | 'help'>,
  texts: { readonly [key: string]: string },
): string {
  const words = name
    .replace(/(.)Ms$/, '$1')
    .replaceAll(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase();
  return texts[`${help}.label`] ?? words.slice(0, 1).toUpperCase() + words.slice(1);
}

/** Without a label in `texts`, the ID is put in title case: `garcia-molina` becomes "Garcia-Molina". */
export function getVariantLabel(id: string, texts: { readonly [key: string]: string }): string {
  return texts[`variant.${id}`] ?? id.replaceAll(/\b[a-z]/g, (letter) => letter.toUpperCase());
}
