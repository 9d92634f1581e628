/** The scenario list without a search: essential scenarios, textbook exercises, and the others by algorithm. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { LibraryCards } from './LibraryCards';
import type { LibraryCardItem } from '../../../state/catalog/libraryItems';
import { ALGORITHM_AND_WORKLOAD_NAMES } from '../../../state/catalog/libraryItems';

type CardsProps = Parameters<typeof LibraryCards>[0];

interface Props extends Omit<CardsProps, 'layout'> {
  /** The ID of the algorithm or workload that is currently open. Its section is listed first. */
  readonly openOwner: string;
}

export function LibrarySections({ items, openOwner, onAdded }: Props): ReactNode {
  const { t } = useTranslation();
  const select = (kind: LibraryCardItem['kind']) => items.filter((item) => item.kind === kind);
  const essentials = items.filter((item) => item.kind === 'scenario' && item.isEssential);
  const textbook = items
    .filter((item) => item.kind === 'scenario' && item.example.citation !== undefined)
    .sort((a, b) => (a.owners[0] ?? '').localeCompare(b.owners[0] ?? ''));
  const others = select('scenario').filter(
    (item) => !essentials.includes(item) && !textbook.includes(item),
  );
  return (
    <>
      <Section
        title={t('library.scenes')}
        items={select('scene')}
        layout="rows"
        onAdded={onAdded}
      />
      <Section
        title={t('library.essentials')}
        items={essentials}
        layout="tiles"
        onAdded={onAdded}
      />
      <Section title={t('library.textbook')} items={textbook} layout="rows" onAdded={onAdded} />
      {[...new Set([openOwner, ...ALGORITHM_AND_WORKLOAD_NAMES.keys()])].map((owner) => (
        <Section
          key={owner}
          title={t('library.ownerSection', { owner: ALGORITHM_AND_WORKLOAD_NAMES.get(owner) })}
          items={others.filter(({ owners }) => owners.includes(owner))}
          layout="rows"
          onAdded={onAdded}
        />
      ))}
    </>
  );
}

function Section({ title, ...cards }: CardsProps & { readonly title: string }): ReactNode {
  const id = useId();
  if (cards.items.length === 0) return null;
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <LibraryCards {...cards} />
    </section>
  );
}
