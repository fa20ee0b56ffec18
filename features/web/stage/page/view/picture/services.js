// The Services in the picture. They stand apart from the API server, which no request passes.
/** @import {Card} from '../../model/types.js' */
/** @import {Shot} from './pieces.js' */
import {cellOf, shortName} from '../../model/picture.js';
import {endpointsOf} from '../../model/traffic.js';
import {counted} from '../../model/words.js';
import {h} from '../elements.js';
import {fate, standsFor, tags, waitsAndNote} from './pieces.js';

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} card
 */
function serviceBox(shot, key, card) {
  const {picture, request, gone} = shot.frame;
  const ready = [...endpointsOf(picture, key).values()].filter(Boolean).length;
  const hasEndpoints = cellOf(card, 'TYPE') !== 'ExternalName' && !gone.has(key);
  return h(
    'div.s-service',
    {'data-key': 'of ' + key},
    h('span.s-entrance', null, request?.service === key && !request.from && fate(request)),
    h(
      'button.s-thing.s-object',
      {...standsFor(shot, key), 'data-serves': hasEndpoints && (ready > 0 ? 'pods' : 'none')},
      h('span.s-minor', null, 'Service'),
      h('b.s-name', null, shortName(key)),
      tags(card.traits ?? [], 'label'),
      hasEndpoints &&
        h(
          'span.s-fate',
          {'data-fate': ready > 0 ? 'arrives' : 'fails'},
          ready > 0 ? `sends requests to ${counted(ready, 'pod')}` : 'no pod gets requests',
        ),
      waitsAndNote(shot, key),
    ),
  );
}

/** @param {Shot} shot */
export function services(shot) {
  const {story, frame} = shot;
  return h(
    'div.s-services',
    null,
    [...story.cast]
      .filter(([, {kind}]) => kind === 'Service')
      .map(([key, first]) => serviceBox(shot, key, frame.picture.get(key) ?? frame.gone.get(key) ?? first)),
  );
}
