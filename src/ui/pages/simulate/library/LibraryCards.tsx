/** A list of cards. A card opens its scenario, or its lesson's scene. */
import type { ReactNode } from 'react';
import { memo } from 'react';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import { openExampleScenario } from '../../../state/catalog/openExampleScenario';
import type { App } from '../../../state/context/appContext';
import { useApp } from '../../../state/context/appContext';
import { launchLessonScene } from '../../../features/lesson/player/lessonLauncher';
import { AddToLessonButton } from './AddToLessonButton';
import type { LibraryCardItem } from '../../../state/catalog/libraryItems';
import { Thumbnail } from '../../../features/thumbnails/Thumbnail';

interface Props {
  readonly items: readonly LibraryCardItem[];
  /** `tiles` have the picture above the text, and `rows` have a smaller picture beside it. */
  readonly layout: 'tiles' | 'rows';
  /** Called after an item is added to the draft lesson. Null unless a lesson is being edited. */
  readonly onAdded: (() => void) | null;
}

export function LibraryCards({ items, layout, onAdded }: Props): ReactNode {
  return (
    <ul className={`library__cards library__cards--${layout}`}>
      {items.map((item) => (
        <Card key={item.id} item={item} onAdded={onAdded} />
      ))}
    </ul>
  );
}

function openItem(app: App, item: LibraryCardItem): void {
  if (item.kind === 'scenario') return void openExampleScenario(app, item.example);
  closeDialogAndFocusCaption();
  launchLessonScene(app, item.lesson.id, item.at);
}

const Card = memo(function Card({
  item,
  onAdded,
}: Pick<Props, 'onAdded'> & { readonly item: LibraryCardItem }): ReactNode {
  const app = useApp();
  return (
    <li>
      <button
        type="button"
        className="bare-button card library__card"
        onClick={() => openItem(app, item)}
      >
        {item.kind === 'scenario' ? (
          <Thumbnail kind="scenario" id={item.id} />
        ) : (
          <Thumbnail kind="lesson" id={item.lesson.id} at={item.at} />
        )}
        <span className="library__text">
          <span className="strong">{item.title}</span> <span className="note">{item.subtitle}</span>
        </span>
      </button>
      {onAdded !== null && <AddToLessonButton item={item} onAdded={onAdded} />}
    </li>
  );
});
