/** The script that steps through the phases of a saved report. It contains nothing from a design. */

export const stepperScript = `
const section = document.getElementById('phases');
const phases = [...section.querySelectorAll('.phase')];
const [back, next, list, announcement] = section.querySelector('.stepper').children;
function show(index) {
  list.selectedIndex = index;
  for (const phase of phases) phase.classList.toggle('current', phase === phases[index]);
  back.setAttribute('aria-disabled', index === 0);
  next.setAttribute('aria-disabled', index === phases.length - 1);
}
function move(distance) {
  const index = list.selectedIndex + distance;
  if (!phases[index]) return;
  show(index);
  announcement.textContent = phases[index].querySelector('h3').textContent;
  if (section.getBoundingClientRect().top < 0) section.scrollIntoView();
}
back.addEventListener('click', () => move(-1));
next.addEventListener('click', () => move(1));
list.addEventListener('change', () => move(0));
document.addEventListener('keydown', (event) => {
  const distance = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
  if (!distance || isModified || event.target.closest('.scroll') || section.getBoundingClientRect().bottom < 0) return;
  event.preventDefault();
  move(distance);
});
section.classList.add('stepping');
show(0);
`;

/** The content security policy allows only the script with this hash. A test shows the new hash after a change. */
export const stepperHash = 'sha256-+sOqdgMHGyIfEXFswIq2B7Ech3XXV//hCAbS5DA4xAo=';
