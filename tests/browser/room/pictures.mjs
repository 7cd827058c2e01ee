// How the tests of the wall's pictures turn them, wait for them, and see whether they fit.

/** A key as the board sends it, whatever its layout makes of it. */
export const press = (stage, key, code = key) =>
  stage.page.eval(
    (init) =>
      void document.body.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true })),
    { key, code },
  );

export const face = (stage, wanted) =>
  stage.sees(
    `the stage shows the ${wanted}`,
    (name) => document.querySelector('.results')?.dataset.face === name,
    wanted,
  );

/** Names of what stands outside the wall's safe part, or is cut off by it. */
export const outside = (stage) =>
  stage.page.eval(() => {
    const places = [...document.querySelectorAll('.picture-rows, .twin:not(.visually-hidden), .explained')].filter(
      (place) => place.clientHeight > 0,
    );
    const cut = places.filter((place) =>
      [...place.children].some(
        (child) => child.offsetHeight > place.clientHeight + 2 || child.offsetWidth > place.clientWidth + 2,
      ),
    );
    const scene = document.getElementById('scene').getBoundingClientRect();
    const out = [
      ...document.querySelectorAll(
        '#scene .row, #scene .plane, #scene td, #scene .cloud-word, #scene .fund, #scene .faces',
      ),
    ]
      .filter((each) => !each.closest('.visually-hidden, [hidden]'))
      .filter((each) => {
        const { left, right, bottom, width } = each.getBoundingClientRect();
        return width > 0 && (left < scene.left - 2 || right > scene.right + 2 || bottom > scene.bottom + 2);
      });
    return [...cut, ...out].map(({ className }) => className);
  });
