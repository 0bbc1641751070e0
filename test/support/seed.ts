// Runs before each test file. Properties try the same cases every time; with HACLUSTER_PROPERTY_RUNS, those without a seed of their own try new ones.
import fc from 'fast-check';

if (process.env['HACLUSTER_PROPERTY_RUNS'] === undefined) fc.configureGlobal({ seed: 1 });
