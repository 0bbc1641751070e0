/** The impact graph of a preview. A list of buttons covers the picture, for mouse, keyboard and screen reader. */

import type { VNode } from 'preact';
import type { Box, ImpactDiagram, ImpactPicture, Shape } from '../../src/diagram/diagram';
import { withUnbrokenFigures } from '../../src/diagram/paint/text';
import type { Tree } from '../../src/diagram/paint/tree';
import { renderDrawing } from '../shared/drawing';
import { Icon } from '../shared/icons';
import './impact.css';
import type { PanelAction } from './state';

type Act = (action: PanelAction) => void;

const icons = { none: 'information', green: 'present', amber: 'warning', red: 'error' } as const;

/** The panel finds the cards of the diagram by `data-id`, so these cards must not have it. */
function asPicture(drawing: Tree): Tree {
  const children = drawing.children.map((child) =>
    typeof child === 'string' ? child : { ...child, attributes: { ...child.attributes, 'data-id': undefined } },
  );
  return { ...drawing, attributes: { ...drawing.attributes, 'aria-hidden': 'true' }, children };
}

/** In percent, because a picture that is too wide is scaled down. */
function placeIn(picture: ImpactPicture, { x, y, width, height }: Box) {
  const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`;
  return {
    left: percent(x, picture.width),
    top: percent(y, picture.height),
    width: percent(width, picture.width),
    height: percent(height, picture.height),
  };
}

function Picture({ picture, act }: { readonly picture: ImpactPicture; readonly act: Act }): VNode {
  const shapes = new Map(picture.shapes.map((shape) => [shape.id, shape]));
  const buttonOf = ({ id, name, element, toggle }: Shape, area: Box): VNode => (
    <button
      key={id}
      type="button"
      style={placeIn(picture, area)}
      aria-label={name}
      aria-expanded={toggle?.unfolded}
      title={toggle ? undefined : 'Show in the diagram'}
      onClick={() => act(toggle ? { type: 'toggle', id: toggle.id } : { type: 'select', id: element })}
    />
  );
  return (
    <div class="impact-picture" style={{ maxWidth: `${picture.width}px` }}>
      {renderDrawing(asPicture(picture.drawing))}
      <ul aria-label={picture.title}>
        {picture.items.map(({ id, text, shapeIds }) => {
          const rows = shapeIds
            .flatMap((row) => shapes.get(row) ?? [])
            .filter(({ element, toggle }) => element ?? toggle);
          // A single row takes the clicks on its whole box.
          const box = rows.filter(({ isReference }) => !isReference).length === 1 ? shapes.get(id) : undefined;
          return (
            <li key={id}>
              <span>{text}</span>
              {rows.map((row) => buttonOf(row, box && !row.isReference ? box : row))}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

export function Impact({ impact, act }: { readonly impact: ImpactDiagram; readonly act: Act }): VNode | null {
  const { picture, notes } = impact;
  if (!picture && notes.length === 0) return null;
  return (
    <div class="impact">
      {picture && <Picture picture={picture} act={act} />}
      {notes.map(({ mark, text }) => (
        <p key={text} class="impact-note">
          <Icon name={icons[mark]} size={14} />
          {withUnbrokenFigures(text)}
        </p>
      ))}
    </div>
  );
}
