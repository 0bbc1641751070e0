/** Every kind of subject of an expectation, running in East. W1 gets its site from its rack. */
export const eastAndWest = `cluster Metro { version = "2022"  domain_controllers = []  quorum { witness = "account" } }
defaults { node { memory = 64GB }  virtual_machine { memory = 4GB } }
site East
site West
site Empty
rack R1 { site = West }
node E1 { site = East }
node E2 { site = East }
node W1 { rack = R1 }
node W2 { site = West }
storage SAN { mirrored = true }
disk Data { storage = SAN }
group CRM { owner = E1  virtual_machine CRM { workload Orders } }
group Files { owner = E1  physical_disk Data }
group G1 { owner = E1  virtual_machine G1 }
group G2 { owner = W1  virtual_machine G2 }
virtual_machine Local { host = E2 }
guest_cluster Guests {
  members = [G1, G2]
  quorum { witness = "guests" }
  group Inner { owner = G1  resource Queue { type = "Generic Service" } }
}
nlb_cluster Farm { members = [G1, G2] }
application Shop { needs = CRM }
`;
